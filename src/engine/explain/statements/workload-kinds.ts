// Statements about the state of workloads after an action, and about what Kubernetes did to their pods.
import type { RollingLimit, RuleOf } from '../../client/rules'
import type { Effect } from '../../lab/explanations/effect'
import { durationText, formatCount, formatList, pluralize } from '../../lab/explanations/words'
import type { Decision } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { autoscalingSentences } from '../captions/autoscalers'
import { effectText } from '../effects/effect-text'
import { formatFields } from '../stories/write-clauses'
import {
  agree,
  kind,
  names,
  paceText,
  pods,
  type StatementSubject,
  type Subjects,
  title,
  titles,
} from './kind'

type About = { workload: StatementSubject }
type AboutAll = { workloads: Subjects }
type Range = About & { from: number; to: number }
type Resize = Range & { decision: Decision | undefined }

/** `images` are the unknown images in whose place the workloads run stand-ins. */
type Working = { subjects: Subjects; hasKinds: boolean; images: readonly string[] }

/** How many pods were replaced at once. Undefined if no rule limited that. */
export type RolloutPace = number | 'all' | undefined
/** Whether a replacement pod mounts the old pod's claims, new claims, or none. */
export type Claims = 'same' | 'new' | 'none'

const paceClause = (pace: Exclude<RolloutPace, undefined>) =>
  pace === 'all' ? 'all at once' : paceText(pace)

const rangeText = ({ from, to }: Range) => `${from === to ? 'back' : `from ${from}`} to ${pods(to)}`

/** A percentage comes with the number of pods to which it was rounded. */
const limitText = ({ given, count }: RollingLimit) =>
  typeof given === 'string' ? `${given} (${pods(count)})` : `${count}`

const sameness: Record<Claims, string> = {
  same: 'with the same name and claim',
  new: 'with the same name but a new claim',
  none: 'with the same name',
}

const contrasted = (ways: readonly (readonly [StatementSubject, string])[]) =>
  `The pods were replaced: ${ways.map(([{ name }, how]) => `those of ${name} ${how}`).join(', and ')}.`

const constraints: Record<RuleOf<'constraint'>['plugin'], string> = {
  NodeAffinity: "whose labels don't match the pod's nodeSelector or affinity",
  InterPodAffinity: 'that would break a rule of affinity or anti-affinity between pods',
  PodTopologySpread: 'that would break the topologySpreadConstraints',
  NodePorts: 'whose hostPort was taken',
}

/** What keeps a workload's pods on an old template. */
type Held = { desired: number; updated: number; partition: number; isOnDelete: boolean }

function heldText({ desired, updated, partition, isOnDelete }: Held): string {
  if (isOnDelete) return 'A pod gets the new template once you delete it (OnDelete).'
  const some = `${updated} of its ${pods(desired)} ${pluralize(updated, 'has')} the new template`
  return `The partition is ${partition}, so ${updated === 0 ? 'no pod was replaced' : some}.`
}

const lastStep = ({ decision }: Resize) => autoscalingSentences('took the last step', { decision })

export const workloadKinds = {
  ready: kind('count', ({ workloads, count }: AboutAll & { count: number }) =>
    workloads.length === 1 && workloads[0]?.kind === 'Pod'
      ? `${titles(workloads)} is ready.`
      : `${names(workloads)} ${pluralize(workloads.length, 'has')} ${pods(count)} ready.`,
  ),
  succeeded: kind(
    'count',
    ({ workloads }: AboutAll) =>
      `${names(workloads)} ${pluralize(workloads.length, 'has')} succeeded.`,
  ),
  needsNoPods: kind('detail', ({ workload }: About) => `${workload.name} needs no pods now.`),
  worksNow: kind('state', ({ subjects, hasKinds, images }: Working) => {
    if (!subjects[0]) return 'DNS works now.'
    const works = `${hasKinds ? titles(subjects) : names(subjects)} ${agree(subjects, 'work')} now`
    if (!images[0]) return `${works}.`
    const code = images[1] ? `${images.length} images` : images[0]
    return `${works}, but only with a stand-in, so the code of ${code} didn't run.`
  }),
  othersReady: kind(
    'contrast',
    ({ workloads }: AboutAll) => `${titles(workloads)} ${pluralize(workloads.length, 'is')} ready.`,
  ),
  othersDone: kind(
    'contrast',
    ({ workloads }: AboutAll) =>
      `Nothing restarts ${titles(workloads)}, which ${pluralize(workloads.length, 'has')} succeeded.`,
  ),
  operated: kind(
    'point',
    ({ owner, workload }: About & { owner: StatementSubject }) =>
      `The operator of ${title(owner)} created ${title(workload)}.`,
  ),
  installed: kind(
    'point',
    ({ workloads }: AboutAll) =>
      `${names(workloads, 'add-on')} ${pluralize(workloads.length, 'was')} installed.`,
  ),
  addOnPods: kind('reason', (all: AboutAll & { ready: number; total: number }) => {
    const namespaces = [...new Set(all.workloads.map(({ namespace }) => namespace))]
    const place =
      namespaces.length > 3 ? formatCount(namespaces.length, 'namespace') : formatList(namespaces)
    return `${all.workloads[1] ? 'They have' : 'It has'} ${all.ready} of ${pods(all.total)} ready in ${place}.`
  }),
  standIns: kind(
    'detail',
    ({ images, serves }: AboutAll & { images: readonly string[]; serves: boolean }) => [
      images[1]
        ? `Stand-ins run in place of ${images.length} unknown images.`
        : `A stand-in runs in place of the unknown image ${images[0]}.`,
      ...(serves
        ? [
            'A stand-in counts as working if requests reach it.',
            "The image's code doesn't run, so Kubarium doesn't know which other calls it would make.",
          ]
        : []),
    ],
  ),
  guessedSuccess: kind('warning', ({ workloads, work }: AboutAll & { work: string }) =>
    workloads[1]
      ? `The success of ${workloads.length} workloads is a guess, because some of their work isn't simulated.`
      : `The success of ${titles(workloads)} is a guess, because ${work} isn't simulated.`,
  ),

  runsImages: kind(
    'count',
    ({ workload, images, count }: About & { images: string; count: number }) =>
      count === 0
        ? `${workload.name} has a new template, but no pods.`
        : `${workload.name} runs ${images} in ${pods(count)}.`,
  ),
  runLatest: kind(
    'count',
    ({ workloads }: AboutAll) => `${names(workloads)} run their latest templates.`,
  ),
  rolloutPaused: kind(
    'point',
    ({ workload }: About) =>
      `The pods of ${workload.name} keep their template, because its rollout is paused.`,
  ),
  oldPodsStay: kind('point', (all: About & Held) => [
    `${all.workload.name} still has old pods.`,
    heldText(all),
  ]),
  replaced: kind(
    'point',
    (all: About & { count: number; pace: RolloutPace; isRollback: boolean }) => {
      const origin = all.isRollback ? ' from an earlier template' : ''
      const how = all.pace ? `, ${paceClause(all.pace)}` : ''
      return `${all.count} pods of ${all.workload.name} were replaced${origin}${how}.`
    },
  ),
  pacesDiffer: kind(
    'point',
    ({ paces }: { paces: readonly (About & { pace: number | 'all' })[] }) =>
      contrasted(paces.map(({ workload, pace }) => [workload, paceClause(pace)])),
  ),
  changedFields: kind(
    'reason',
    ({ fields }: About & { fields: readonly string[] }) =>
      `The change was in the ${pluralize(fields.length, 'field')} ${formatFields(fields)}.`,
  ),
  rollingLimits: kind(
    'reason',
    ({ surge, unavailable }: RuleOf<'rollingLimits'>) =>
      `maxSurge is ${limitText(surge)}, and maxUnavailable is ${limitText(unavailable)}.`,
  ),
  recreates: kind(
    'reason',
    (_: About) => 'The strategy Recreate stops all old pods before it starts a new one.',
  ),
  highestFirst: kind(
    'reason',
    (_: About) => 'A StatefulSet replaces its pods from the highest number down.',
  ),
  inOrder: kind(
    'reason',
    (_: About) => 'By default, a StatefulSet creates a pod only when those before it are ready.',
  ),
  constraint: kind(
    'placement',
    ({ plugin }: RuleOf<'constraint'>) => `The scheduler left out nodes ${constraints[plugin]}.`,
  ),

  scaled: kind('count', (range: Range) => `${range.workload.name} went ${rangeText(range)}.`),
  alsoScaled: kind(
    'aside',
    (range: Range) => `${range.workload.name} also went ${rangeText(range)}.`,
  ),
  autoscaled: kind('point', (resize: Resize) =>
    autoscalingSentences(`scaled ${resize.workload.name} ${rangeText(resize)}`, resize),
  ),
  autoscaledInSteps: kind(
    'point',
    (range: Range) => `${range.workload.name} went ${rangeText(range)} in steps.`,
  ),
  /** The autoscaler's metrics explain a step up, so they rank above its waits. For a step down, they rank below. */
  lastStepUp: kind('reason', lastStep),
  lastStepDown: kind('detail', lastStep),

  effect: kind('effect', ({ effect, isReplaced }: { effect: Effect; isReplaced: boolean }) => {
    const { type, count, pods: all } = effect
    if (type === 'restarted')
      return effectText(effect, { rest: count > all.length ? `, ${count} times in all` : '' })
    const replacement =
      type === 'released' ? `, and made ${count === 1 ? 'another' : 'others'}` : ' and replaced'
    return effectText(effect, { rest: isReplaced ? replacement : '' })
  }),
  releasedRun: kind(
    'reason',
    ({ pods: all }: { pods: Subjects }) =>
      `The released ${all[1] ? 'pods still run' : 'pod still runs'}.`,
  ),
  moreEffects: kind(
    'more',
    ({ count }: { count: number }) => `Your pods had ${formatCount(count, 'more change')}.`,
  ),
  lostReplaced: kind('point', ({ pods: all, micros }: { pods: Subjects; micros?: Micros }) => {
    const which = all[1] ? `${all.length} lost pods were` : 'lost pod was'
    return `The ${which} replaced${micros === undefined ? '' : ` after ${durationText(micros)}`}.`
  }),
  podsBack: kind(
    'point',
    ({ pods: all, claims }: About & { pods: Subjects; claims: Claims }) =>
      `${names(all)} ${pluralize(all.length, 'is')} back, ${sameness[claims]}.`,
  ),
  identity: kind(
    'reason',
    ({ claims }: About & { claims: Claims }) =>
      `A StatefulSet's new pod takes over the old one's identity${claims === 'same' ? ' and storage' : ''}.`,
  ),
  identitiesDiffer: kind(
    'point',
    ({ renamed, workload, claims }: About & { renamed: StatementSubject; claims: Claims }) =>
      contrasted([
        [renamed, 'with new names'],
        [workload, sameness[claims]],
      ]),
  ),
  replacement: kind('background', (all: About & { claims: Claims; hasEmptyDir: boolean }) => {
    const how =
      all.claims === 'none'
        ? 'gets another name'
        : `mounts ${all.claims === 'same' ? 'the same' : 'a new'} claim`
    return `A replacement pod of ${title(all.workload)} ${how}${all.hasEmptyDir ? ', and its emptyDir starts empty' : ''}.`
  }),
}
