import type { PersistentVolume } from '#engine/api/generated/core-v1'

export const volumePhase = ({ status }: PersistentVolume): string => status?.phase ?? 'Pending'
