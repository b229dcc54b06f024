// The hand-drawn arrangements of the state machines, in which no two edges cross. They say only
// where a state or an edge goes; which ones exist comes from the scene.

import type { Machine } from '../../../gen/diagram.ts';
import type { Point, Rect, Route } from '../geometry.ts';

export interface Arrangement {
  width: number;
  height: number;
  states: Map<string, Rect>;
  edges: Map<string, Route>;
  /** The place of the note about folded states. */
  note?: Rect | undefined;
}

/** Points are written as in an SVG polyline. A state is given by two opposite corners. */
interface Drawing {
  width: number;
  height: number;
  states: Record<string, string>;
  edges: Record<string, string>;
  note?: string;
}

const widePartition: Drawing = {
  width: 930,
  height: 142,
  states: {
    NonExistentPartition: '12,24 166,100',
    NewPartition: '256,24 400,100',
    OnlinePartition: '486,24 678,100',
    OfflinePartition: '774,24 918,100',
  },
  edges: {
    'NonExistentPartition>NewPartition': '166,68 256,68',
    'NewPartition>OnlinePartition': '400,68 486,68',
    'NewPartition>OfflinePartition': '370,24 370,6 846,6 846,24',
    'OnlinePartition>OnlinePartition': '550,100 550,120 590,120 590,100',
    'OnlinePartition>OfflinePartition': '678,52 774,52',
    'OfflinePartition>OnlinePartition': '774,74 678,74',
    'OfflinePartition>OfflinePartition': '816,100 816,120 856,120 856,100',
    'OfflinePartition>NonExistentPartition': '890,100 890,133 89,133 89,100',
  },
};

const narrowPartition: Drawing = {
  width: 374,
  height: 156,
  states: {
    NewPartition: '8,6 124,50',
    NonExistentPartition: '250,6 366,50',
    OnlinePartition: '8,76 124,136',
    OfflinePartition: '250,76 366,136',
  },
  edges: {
    'NonExistentPartition>NewPartition': '250,26 124,26',
    'NewPartition>OnlinePartition': '22,50 22,76',
    'NewPartition>OfflinePartition': '124,40 232,40 232,61 270,61 270,76',
    'OnlinePartition>OnlinePartition': '20,136 20,152 46,152 46,136',
    'OnlinePartition>OfflinePartition': '124,102 250,102',
    'OfflinePartition>OnlinePartition': '250,116 124,116',
    'OfflinePartition>OfflinePartition': '328,136 328,152 354,152 354,136',
    'OfflinePartition>NonExistentPartition': '352,76 352,50',
  },
};

/** The replica state machine without the states for creation and deletion. */
const wideFoldedReplica: Drawing = {
  width: 930,
  height: 156,
  states: { OnlineReplica: '12,26 340,134', OfflineReplica: '490,26 770,134' },
  edges: {
    'OnlineReplica>OnlineReplica': '30,134 30,151 64,151 64,134',
    'OnlineReplica>OfflineReplica': '340,70 490,70',
    'OfflineReplica>OnlineReplica': '490,92 340,92',
    'OfflineReplica>OfflineReplica': '718,134 718,151 752,151 752,134',
  },
  note: '780,26 924,134',
};

const narrowFoldedReplica: Drawing = {
  width: 374,
  height: 170,
  states: { OnlineReplica: '8,26 124,130', OfflineReplica: '250,26 366,130' },
  edges: {
    'OnlineReplica>OnlineReplica': '20,130 20,146 46,146 46,130',
    'OnlineReplica>OfflineReplica': '124,70 250,70',
    'OfflineReplica>OnlineReplica': '250,88 124,88',
    'OfflineReplica>OfflineReplica': '328,130 328,146 354,146 354,130',
  },
  note: '8,149 366,169',
};

const wideReplica: Drawing = {
  width: 930,
  height: 166,
  states: {
    NonExistentReplica: '12,24 178,68',
    NewReplica: '266,24 412,68',
    OnlineReplica: '498,24 790,68',
    ReplicaDeletionSuccessful: '12,98 178,142',
    ReplicaDeletionStarted: '266,98 412,142',
    OfflineReplica: '498,98 674,142',
    ReplicaDeletionIneligible: '754,98 918,142',
  },
  edges: {
    'NonExistentReplica>NewReplica': '178,52 266,52',
    'NewReplica>OnlineReplica': '412,52 498,52',
    'NewReplica>OfflineReplica': '380,68 380,81 462,81 462,104 498,104',
    'OnlineReplica>OnlineReplica': '690,24 690,6 724,6 724,24',
    'OnlineReplica>OfflineReplica': '616,68 616,98',
    'OfflineReplica>OnlineReplica': '636,98 636,68',
    'OfflineReplica>OfflineReplica': '520,142 520,157 554,157 554,142',
    'OfflineReplica>ReplicaDeletionStarted': '498,132 412,132',
    'OfflineReplica>ReplicaDeletionIneligible': '674,116 754,116',
    'ReplicaDeletionIneligible>OfflineReplica': '754,130 674,130',
    'ReplicaDeletionIneligible>OnlineReplica': '850,98 850,46 790,46',
    'ReplicaDeletionStarted>ReplicaDeletionSuccessful': '266,132 178,132',
    'ReplicaDeletionStarted>ReplicaDeletionIneligible': '340,142 340,162 850,162 850,142',
    'ReplicaDeletionSuccessful>NonExistentReplica': '60,98 60,68',
  },
};

const narrowReplica: Drawing = {
  width: 374,
  height: 210,
  states: {
    NonExistentReplica: '8,24 106,68',
    NewReplica: '126,24 222,68',
    OnlineReplica: '242,24 366,68',
    ReplicaDeletionSuccessful: '8,92 156,136',
    OfflineReplica: '190,92 316,136',
    ReplicaDeletionStarted: '8,160 156,204',
    ReplicaDeletionIneligible: '222,160 366,204',
  },
  edges: {
    'NonExistentReplica>NewReplica': '106,50 126,50',
    'NewReplica>OnlineReplica': '222,50 242,50',
    'NewReplica>OfflineReplica': '206,68 206,92',
    'OnlineReplica>OnlineReplica': '326,24 326,5 352,5 352,24',
    'OnlineReplica>OfflineReplica': '266,68 266,92',
    'OfflineReplica>OnlineReplica': '284,92 284,68',
    'OfflineReplica>OfflineReplica': '316,103 335,103 335,125 316,125',
    'OfflineReplica>ReplicaDeletionStarted': '204,136 204,171 156,171',
    'OfflineReplica>ReplicaDeletionIneligible': '266,136 266,160',
    'ReplicaDeletionIneligible>OfflineReplica': '284,160 284,136',
    'ReplicaDeletionIneligible>OnlineReplica': '354,160 354,68',
    'ReplicaDeletionStarted>ReplicaDeletionSuccessful': '28,160 28,136',
    'ReplicaDeletionStarted>ReplicaDeletionIneligible': '156,192 222,192',
    'ReplicaDeletionSuccessful>NonExistentReplica': '28,92 28,68',
  },
};

const wideBroker: Drawing = {
  width: 930,
  height: 160,
  states: {
    NOT_RUNNING: '12,10 172,60',
    STARTING: '260,10 410,60',
    RECOVERY: '498,10 648,60',
    RUNNING: '736,10 918,60',
    SHUTTING_DOWN: '130,100 410,150',
    PENDING_CONTROLLED_SHUTDOWN: '598,100 918,150',
  },
  edges: {
    'NOT_RUNNING>STARTING': '172,42 260,42',
    'STARTING>RECOVERY': '410,42 498,42',
    'RECOVERY>RUNNING': '648,42 736,42',
    'STARTING>SHUTTING_DOWN': '300,60 300,100',
    'RECOVERY>SHUTTING_DOWN': '530,60 530,74 380,74 380,100',
    'RUNNING>SHUTTING_DOWN': '756,60 756,86 440,86 440,112 410,112',
    'RUNNING>PENDING_CONTROLLED_SHUTDOWN': '900,60 900,100',
    'PENDING_CONTROLLED_SHUTDOWN>SHUTTING_DOWN': '598,132 410,132',
    'SHUTTING_DOWN>NOT_RUNNING': '150,100 150,60',
  },
};

const narrowBroker: Drawing = {
  width: 374,
  height: 192,
  states: {
    NOT_RUNNING: '8,6 132,50',
    STARTING: '152,6 248,50',
    RECOVERY: '268,6 366,50',
    SHUTTING_DOWN: '8,74 180,118',
    RUNNING: '238,74 366,118',
    PENDING_CONTROLLED_SHUTDOWN: '60,142 366,186',
  },
  edges: {
    'NOT_RUNNING>STARTING': '132,32 152,32',
    'STARTING>RECOVERY': '248,32 268,32',
    'RECOVERY>RUNNING': '340,50 340,74',
    'STARTING>SHUTTING_DOWN': '166,50 166,74',
    'RECOVERY>SHUTTING_DOWN': '284,50 284,62 210,62 210,86 180,86',
    'RUNNING>SHUTTING_DOWN': '238,106 180,106',
    'RUNNING>PENDING_CONTROLLED_SHUTDOWN': '340,118 340,142',
    'PENDING_CONTROLLED_SHUTDOWN>SHUTTING_DOWN': '80,142 80,118',
    'SHUTTING_DOWN>NOT_RUNNING': '28,74 28,50',
  },
};

/** Below its breakpoint, the state names no longer fit a wide drawing. */
const drawings = {
  partition: { wide: widePartition, narrow: narrowPartition, breakpoint: 680 },
  replica: { wide: wideReplica, narrow: narrowReplica, breakpoint: 780 },
  folded: { wide: wideFoldedReplica, narrow: narrowFoldedReplica, breakpoint: 600 },
  broker: { wide: wideBroker, narrow: narrowBroker, breakpoint: 760 },
};

/** Picks the drawing that suits a width, and stretches it horizontally to fill that width. */
export function arrange(kind: Machine['kind'] | 'folded', width: number): Arrangement {
  const { wide, narrow, breakpoint } = drawings[kind];
  const drawing = width < breakpoint ? narrow : wide;
  const route = (points: string): Route =>
    points.split(' ').map((point) => {
      const [x, y] = point.split(',').map(Number) as [number, number];
      return { x: Math.round((x * width) / drawing.width), y };
    });
  const rect = (corners: string): Rect => boundingBox(...(route(corners) as [Point, Point]));
  return {
    width,
    height: drawing.height,
    note: drawing.note ? rect(drawing.note) : undefined,
    states: new Map(Object.entries(drawing.states).map(([id, corners]) => [id, rect(corners)])),
    edges: new Map(Object.entries(drawing.edges).map(([id, points]) => [id, route(points)])),
  };
}

export function boundingBox(a: Point, b: Point): Rect {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return { x, y, width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

export function edgeId({ from, to }: { from: string; to: string }): string {
  return `${from}>${to}`;
}
