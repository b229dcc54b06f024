package server

import (
	"errors"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// The listener that keeps the broker's cache of finalized features (KIP-584) in sync with /feature.

// Fatal errors of the feature listener. Kafka 2.8.2 supports no features, so any finalized feature
// is incompatible.
var (
	errFeatureTimeout     = errors.New("timed out waiting for the initial read of " + zkdata.FeaturePath)
	errFeatureUnsupported = errors.New("the finalized features in " + zkdata.FeaturePath +
		" are not supported by this broker")
	errFeatureOlder = errors.New("the version of " + zkdata.FeaturePath +
		" is older than the cached version")
)

// featureListener rereads /feature on its own thread whenever the znode changes. It mirrors
// FinalizedFeatureChangeListener and FinalizedFeatureCache.
type featureListener struct {
	env          env.Env
	zk           *zkclient.Client
	version      int32 // cached znode version, or -1 if the cache is empty
	pendingReads int
	initialized  bool // the first read has completed
	closed       bool
	terminated   bool
	onFatal      func(error)
}

const featureHandler = "change-notification-" + zkdata.FeaturePath

// start starts the thread, sets a watch on /feature and waits up to ms milliseconds for the first
// read. It mirrors FinalizedFeatureChangeListener.initOrThrow.
func (l *featureListener) start(ms int64) error {
	l.env.Go("feature", l.run)
	update := func() { l.pendingReads++ }
	l.zk.RegisterStateChangeHandler(zkclient.StateChangeHandler{Name: featureHandler, AfterInitializingSession: update})
	_, err := l.zk.RegisterZNodeChangeHandlerAndCheckExistence(zkdata.FeaturePath,
		zkclient.ZNodeChangeHandler{Created: update, Deleted: update, DataChanged: update})
	if err != nil {
		return err
	}
	update()
	env.WaitUpTo(l.env, ms, "feature", func() bool { return l.initialized || l.terminated })
	if !l.initialized {
		return errFeatureTimeout
	}
	return nil
}

func (l *featureListener) run() {
	for {
		l.env.Wait("feature", func() bool { return l.pendingReads > 0 || l.closed })
		if l.closed {
			break
		}
		l.pendingReads--
		if err := l.update(); err != nil && !l.closed {
			l.onFatal(err)
			break
		}
		l.initialized = true
	}
	l.terminated = true
}

// update reads /feature into the cache, or clears the cache if the znode is missing, disabled or
// malformed. It mirrors FeatureCacheUpdater.updateLatestOrThrow.
func (l *featureListener) update() error {
	data, version, err := l.zk.GetDataAndVersion(zkdata.FeaturePath)
	if err != nil {
		return err
	}
	f, decodeErr := zkdata.DecodeFeature(data)
	switch {
	case version < 0 || decodeErr != nil || f.Status == zkdata.FeatureDisabled:
		l.version = -1
	case version < l.version:
		return errFeatureOlder
	case len(f.Features) > 0:
		return errFeatureUnsupported
	default:
		l.version = version
	}
	return nil
}

// updateFeatures forwards a request to the controller. It mirrors KafkaApis.handleUpdateFeatures.
func (s *Server) updateFeatures(r request.UpdateFeatures, reply func(request.Response)) {
	if s.settings.protocol < kafka.V2_7_IV0 {
		reply(request.UpdateFeaturesResponse{
			Error:   kafka.INVALID_REQUEST,
			Message: "Feature versioning system is disabled.",
		})
		return
	}
	s.controller.UpdateFeatures(r.Updates, func(response request.UpdateFeaturesResponse) { reply(response) })
}

// close stops the thread and waits for it to exit.
func (l *featureListener) close() {
	l.zk.UnregisterStateChangeHandler(featureHandler)
	l.zk.UnregisterZNodeChangeHandler(zkdata.FeaturePath)
	l.closed = true
	l.env.Wait("feature-closed", func() bool { return l.terminated })
}
