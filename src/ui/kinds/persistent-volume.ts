import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1'
import { equalityRow, limitRow } from './comparison'
import type { Kind } from './kind'

export const persistentVolume = {
  status({ spec, status }) {
    const { phase = 'Pending', message } = status ?? {}
    const claim = spec?.claimRef
    const claimText = claim ? `Claimed by ${claim.namespace}/${claim.name}.` : 'Not claimed.'
    const size = spec?.capacity?.storage ?? 'unknown size'
    return {
      tone: phase === 'Failed' ? 'red' : phase === 'Bound' ? 'green' : 'blue',
      word: phase,
      sentence: `Storage: ${size}. ${claimText}${message ? ` ${message}` : ''}`,
    }
  },
} satisfies Kind<PersistentVolume>

export const persistentVolumeClaim = {
  status({ spec, status }) {
    const size = spec?.resources?.requests?.storage ?? 'some storage'
    if (status?.phase === 'Bound') {
      const sentence = `Bound to the volume ${spec?.volumeName}, ${size}.`
      return { tone: 'green', word: 'Bound', sentence }
    }
    if (status?.phase === 'Lost') {
      const sentence = `Its volume ${spec?.volumeName} no longer exists.`
      return { tone: 'red', word: 'Lost', sentence }
    }
    return {
      tone: 'amber',
      word: status?.phase ?? 'Pending',
      sentence: `It requests ${size} and has no volume, so pods that use it stay Pending. Kubarium doesn't simulate volume binding.`,
    }
  },
  comparison: ({ spec, status }) => [
    equalityRow('Phase', 'Bound', status?.phase ?? 'Pending'),
    limitRow(
      'Storage',
      String(spec?.resources?.requests?.storage ?? '–'),
      String(status?.capacity?.storage ?? 'none'),
    ),
    limitRow('Class', spec?.storageClassName || 'none', spec?.volumeName ?? 'no volume'),
  ],
} satisfies Kind<PersistentVolumeClaim>
