// Abbreviations and symbols for the states of the partition and replica state machines.

export type Machine = 'partition' | 'replica';

export const stateStyles: Record<string, { code: StateCode; glyph: string }> = {
  NonExistentPartition: { code: 'NX', glyph: '○' },
  NewPartition: { code: 'NW', glyph: '＋' },
  OnlinePartition: { code: 'ON', glyph: '●' },
  OfflinePartition: { code: 'OF', glyph: '✕' },
  NonExistentReplica: { code: 'NX', glyph: '○' },
  NewReplica: { code: 'NW', glyph: '＋' },
  OnlineReplica: { code: 'ON', glyph: '●' },
  OfflineReplica: { code: 'OF', glyph: '✕' },
  ReplicaDeletionStarted: { code: 'DS', glyph: '▼' },
  ReplicaDeletionSuccessful: { code: 'DX', glyph: '✓' },
  ReplicaDeletionIneligible: { code: 'DI', glyph: '▲' },
};

export function stateCode(name: string): StateCode {
  return stateStyles[name]?.code ?? 'NX';
}

export type StateCode = 'NX' | 'NW' | 'ON' | 'OF' | 'DS' | 'DX' | 'DI';
