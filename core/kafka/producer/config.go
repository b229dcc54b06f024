package producer

import (
	"maps"
	"math"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/locale"
)

// The timeouts after which a record fails.
const (
	DeliveryTimeout = "delivery.timeout.ms"
	MaxBlock        = "max.block.ms"
	RequestTimeout  = "request.timeout.ms"
)

// ErrUnsupportedConfig is wrapped by the error for a config that the model does not implement.
var ErrUnsupportedConfig error = locale.NewMessage("sim.unsupportedProducerConfig")

// Config holds the supported producer configs. It mirrors ProducerConfig.
type Config struct {
	Acks              kafka.Acks
	Retries           int64
	RetryBackoffMS    int64
	RequestTimeoutMS  int64
	DeliveryTimeoutMS int64 // for a batch, including all retries
	MaxBlockMS        int64 // how long Send waits for the partition to appear in the metadata
	MetadataMaxAgeMS  int64
}

// ParseConfig applies properties to the defaults of Kafka 2.8.2. Unlike Kafka, it rejects a config
// that it does not implement, rather than appear to apply it.
func ParseConfig(props map[string]string) (Config, error) {
	c := Config{
		Acks: kafka.AcksLeader, Retries: math.MaxInt32, RetryBackoffMS: 100, RequestTimeoutMS: 30_000,
		DeliveryTimeoutMS: 120_000, MaxBlockMS: 60_000, MetadataMaxAgeMS: 300_000,
	}
	// Kafka allows less than these minimums, but time would stand still in the resulting retry loops.
	numbers := map[string]struct {
		value   *int64
		minimum int64
	}{
		"retries": {&c.Retries, 0}, "retry.backoff.ms": {&c.RetryBackoffMS, 1},
		RequestTimeout: {&c.RequestTimeoutMS, 1}, DeliveryTimeout: {&c.DeliveryTimeoutMS, 1},
		MaxBlock: {&c.MaxBlockMS, 0}, "metadata.max.age.ms": {&c.MetadataMaxAgeMS, 0},
	}
	for _, key := range slices.Sorted(maps.Keys(props)) {
		var err error
		var ok bool
		switch number, isNumber := numbers[key]; {
		case key == "acks":
			c.Acks, err = ParseAcks(props[key])
		case isNumber:
			if *number.value, ok = configdef.Int(props[key]); !ok || *number.value < number.minimum {
				err = locale.NewMessage("sim.invalidProducerNumber",
					"key", key, "value", locale.Quoted(props[key]), "min", number.minimum, "max", math.MaxInt32)
			}
		default:
			err = locale.NewMessage("sim.supportedProducerConfigs",
				"error", ErrUnsupportedConfig, "key", locale.Quoted(key),
				"supported", strings.Join(slices.Sorted(maps.Keys(numbers)), ", "))
		}
		if err != nil {
			return Config{}, err
		}
	}
	// As in KafkaProducer.configureDeliveryTimeout, only the default is raised silently.
	if c.DeliveryTimeoutMS < c.RequestTimeoutMS && props[DeliveryTimeout] != "" {
		return Config{}, locale.NewMessage("sim.deliveryTimeout",
			"key", DeliveryTimeout, "other", RequestTimeout, "min", c.RequestTimeoutMS)
	}
	c.DeliveryTimeoutMS = max(c.DeliveryTimeoutMS, c.RequestTimeoutMS)
	return c, nil
}

// ParseAcks parses the value of acks, where -1 is another name for all.
func ParseAcks(text string) (kafka.Acks, error) {
	switch acks := kafka.Acks(configdef.String(text)); acks {
	case kafka.AcksNone, kafka.AcksLeader, kafka.AcksAll:
		return acks, nil
	case "-1":
		return kafka.AcksAll, nil
	}
	return "", locale.NewMessage("sim.invalidAcks", "value", locale.Quoted(text))
}
