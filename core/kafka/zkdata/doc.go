// Package zkdata defines the paths and data formats of Kafka's znodes. It mirrors kafka.zk.ZkData
// in Kafka 2.8.2.
//
// The encoders produce the same bytes as the Scala 2.13 build of Kafka, except that config keys and
// feature names can be ordered differently. Field order there follows the iteration order of Scala
// maps, which is why the encoders use format strings instead of json.Marshal.
//
// The decoders accept and reject the same input as Kafka's, because operators edit znodes by hand
// and the controller's reaction to bad data is observable. Where Kafka throws an exception, they
// return an error. Where Kafka ignores invalid JSON, they return an empty result.
package zkdata
