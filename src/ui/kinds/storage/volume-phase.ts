import type { PersistentVolume } from '../../../api/generated/core-v1'

export const volumePhase = ({ status }: PersistentVolume): string => status?.phase ?? 'Pending'
