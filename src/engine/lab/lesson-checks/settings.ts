// Answers a check's `differences`. A setting is a field, named without list positions or free names.
import type { PodSpec } from '../../api/generated/core-v1'
import { type Fields, fieldOf, isPlainObject } from '../../std/plain-object'
import { meaningOf, meaningType } from './meaning'

/** What the cluster assigns, and the names that only link one field to another. */
const ignoredSetting =
  /^(apiVersion|kind|status|clusterIPs|healthCheckNodePort|volumeName|claimRef|serviceAccount|ephemeralContainers)$|(^|\.)(metadata|nodePort|imagePullPolicy|(containers|initContainers|ports|volumes|volumeMounts)\.name|tolerations\.operator)$/
/** What a careful manifest may add without changing what the object is for. */
const tuningSetting =
  /^(restartPolicy|selector|ports|backoffLimit|\w+HistoryLimit|terminationGracePeriodSeconds|(c|initC)ontainers\.(ports|resources|env|envFrom|\w+Probe))\b/

/** Returns the meaning of each setting, such as `containers.image`. False counts as absent. */
export function settingsOf(object: unknown): ReadonlyMap<string, string> {
  const settings = new Map<string, string[]>()
  const add = (path: readonly string[], text: string) =>
    void settings.set(path.join('.'), [...(settings.get(path.join('.')) ?? []), text])
  const visit = (value: unknown, path: readonly string[], pod?: PodSpec): void => {
    const [field = '', parent = ''] = path.toReversed()
    if (value === undefined || value === false || ignoredSetting.test(path.join('.'))) return
    if (field === 'clusterIP' && value !== 'None') return
    if (field === 'nodeName' && fieldOf(object, 'kind') === 'Pod') return
    const type = meaningType(value, field, parent)
    if (Array.isArray(value)) {
      if (/^(c|initC)ontainers$|^(volumeMounts|tolerations)$/.test(field))
        add([...path, 'count'], String(value.length))
      for (const item of value) {
        if (field === 'env') add([...path, item.name], JSON.stringify(item.value ?? item.valueFrom))
        else visit(item, path, pod)
      }
    } else if (type || !isPlainObject(value)) add(path, meaningOf(type, value))
    else {
      const own = Array.isArray(value.containers) ? (value as unknown as PodSpec) : pod
      for (const [key, inner] of Object.entries(value)) {
        if (/^(command|args)$/.test(key) && Array.isArray(inner)) {
          if (key === 'command' || !value.command)
            add([...path, 'command'], meaningOf('command', value))
        } else if (key !== 'readOnly' || !isAlwaysReadOnly(value, pod))
          visit(inner, /^(spec|template|jobTemplate)$/.test(key) ? path : [...path, key], own)
      }
    }
  }
  visit(object, [])
  return new Map([...settings].map(([name, texts]) => [name, texts.sort().join()]))
}

const isAlwaysReadOnly = (mount: Fields, pod: PodSpec | undefined) =>
  pod?.volumes?.some(
    (one) =>
      one.name === mount.name && (one.configMap ?? one.secret ?? one.projected ?? one.downwardAPI),
  )

export function changedSettings(before: unknown, after: unknown): readonly string[] {
  const [a, b] = [settingsOf(before), settingsOf(after)]
  return [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name))
}

/** Returns the settings that are neither as at the step's start nor as in the model. */
export function listDifferences(atStart: unknown, now: unknown, model: unknown): readonly string[] {
  const [old, wanted] = [settingsOf(atStart), settingsOf(model)]
  const changed = changedSettings(atStart, now)
  return changedSettings(model, now).filter(
    (name) =>
      changed.includes(name) && (!tuningSetting.test(name) || (old.has(name) && wanted.has(name))),
  )
}
