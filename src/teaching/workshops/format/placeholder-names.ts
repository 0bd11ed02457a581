// Infers which objects' names fit a placeholder.

/** The words for each resource, as kubectl and authors write them. */
const resourceWords = {
  pods: /^(po|pods?)$/,
  nodes: /^(no|nodes?|worker)$/,
  services: /^(svc|services?)$/,
  deployments: /^(deploy|deployments?)$/,
  namespaces: /^(ns|namespaces?)$/,
  replicaSets: /^(rs|replicasets?)$/,
  statefulSets: /^(sts|statefulsets?)$/,
  daemonSets: /^(ds|daemonsets?)$/,
  jobs: /^jobs?$/,
  cronJobs: /^(cj|cronjobs?)$/,
  ingresses: /^(ing|ingress|ingresses)$/,
  configMaps: /^(cm|configmaps?)$/,
  secrets: /^secrets?$/,
  persistentVolumeClaims: /^(pvc|persistentvolumeclaims?)$/,
  persistentVolumes: /^(pv|persistentvolumes?)$/,
  horizontalPodAutoscalers: /^(hpa|horizontalpodautoscalers?)$/,
}

type Resource = keyof typeof resourceWords

export interface NameQuery {
  readonly resource: Resource
  /** The command's namespace. Undefined if it names none. */
  readonly namespace: string | undefined
  /** The text that a name replaces, such as `web-<id>`. */
  readonly replaced: string
  /** How the name begins, such as `web-`. */
  readonly prefix: string
}

const resourceOf = (word = ''): Resource | undefined =>
  (Object.keys(resourceWords) as Resource[]).find((one) => resourceWords[one].test(word))

/** With one of these words, a placeholder stands for something other than an existing object. */
const otherWord =
  /^(ip|address|port|url|label|key|value|file|yaml|path|image|container|account|type|new)s?$/
const namespaceFlag = /\s(?:-n|--namespace)[ =]+([a-z\d][a-z\d-]*)/

/** Returns the resource of the argument that follows the start of a command. */
function resourceAfter(start: string): Resource | undefined {
  if (/\s(-n|--namespace)[ =]+$/.test(start) && /\b(kubectl|k|helm) /.test(start))
    return 'namespaces'
  const words = start.replace(namespaceFlag, '').replace(/\s(-it|-ti|-[ift]|--\S+=\S+)(?=\s)/g, '')
  const last = /\b(?:kubectl|k|minikube)\b.*\s([\w-]+)(?:\s+|\/)$/.exec(words)?.[1] ?? ''
  if (/^(logs|exec|attach|port-forward|debug)$/.test(last)) return 'pods'
  return /^(drain|cordon|uncordon)$/.test(last) ? 'nodes' : resourceOf(last)
}

/** The command decides before the placeholder's words. Undefined if no existing name fits. */
export function nameQueryOf(command: string, placeholder: string): NameQuery | undefined {
  const before = command.slice(0, command.indexOf(placeholder))
  const prefix = /[\w.-]*$/.exec(before)![0]
  const start = before.slice(0, before.length - prefix.length)
  const rest = command.slice(before.length + placeholder.length)
  const isNew = /(\b(run|create( [a-z]+){1,2})|--name)[ =]+$/.test(start)
  if (isNew || /^(\.ya?ml|=)/.test(rest) || /^[\d.]+$/.test(placeholder)) return undefined
  const words = placeholder
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/(replica|stateful|daemon|config|cron)[ _-]/g, '$1')
    .split(/[^a-z]+|name\b/)
  const named = words.some((word) => otherWord.test(word)) ? undefined : words.findLast(resourceOf)
  const resource = resourceAfter(start) ?? resourceOf(named)
  const replaced = prefix + placeholder + /^(-<[^>]*>)*/.exec(rest)![0]
  return resource && { resource, namespace: namespaceFlag.exec(command)?.[1], replaced, prefix }
}
