// The widths, in pixels, at which the diagram changes its arrangement.

/** Reports whether the picture, or a box that spans it, is as narrow as on a phone. */
export function isPhone(width: number): boolean {
  return width < 640;
}

/** The least width of such a box for each arrangement. */
export const minWidth = {
  /** Below this width, the znodes are stretched to fill their rows. */
  looseZnodes: 480,
  deletionStates: 500,
  largeTable: 520,
  eventQueueInLine: 600,
  /** Two things beside each other, such as ZooKeeper's title and its znodes. */
  sideBySide: 700,
  widePanel: 760,
  producerBesidePanel: 840,
  twoMachines: 900,
};

/** The least width per broker for each arrangement. */
export const minColumn = {
  /** Below this width, the diagram scrolls sideways. This and the next three choose the metrics. */
  tight: 78,
  narrow: 94,
  compact: 180,
  roomy: 240,
  queueGaps: 130,
  replicaLabels: 170,
  markedReplicaLabels: 290,
  producerBeside: 175,
  wideGaps: 220,
};

/** The least width of a box for each thing in it. */
export const minBox = {
  /** Below this width, the ring would leave no room for the word "expires". */
  sessionRing: 94,
  clockBesideText: 100,
  controllerNeck: 104,
  icon: 140,
  neckOverIcon: 160,
  /** A producer's card, or the write status card of a scene without a producer. */
  producer: 170,
  buttonIcons: 180,
  largeClock: 180,
};
