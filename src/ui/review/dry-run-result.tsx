import { useMemo, useState } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { toYaml } from '#manifest/write/to-yaml'
import { formatList } from '../base/words'
import { countDependents, formatKindCount } from '../commands/objects/dependents'
import type { DryRunResult as DryRun, DryRunChange } from '../commands/review/dry-run'
import { isSecret } from '../commands/review/secrets'
import { watchedObjects } from '../kinds/cluster/related'
import { DiffView } from '../marks/diff/diff-view'
import { lineDiff } from '../marks/diff/line-diff'
import { alignKeys, withoutServerFields } from '../marks/diff/normalize'
import { useSession } from '../session/owners/contexts'
import { Remark } from './remark'

/** With more objects than this, each diff starts collapsed. */
const EXPANDED_MAX = 8

/** The result of a server-side dry run: errors first, then warnings, then each object's change. */
export function DryRunResult({ dryRun }: { readonly dryRun: DryRun }) {
  const { changes, warnings, error } = dryRun
  const refused = changes.filter((change) => change.error !== undefined)
  const others = changes.filter((change) => change.error === undefined)
  return (
    <section aria-label="Server-side dry run" className="grid grid-cols-1 gap-2">
      <h3 className="font-semibold">
        Server-side dry run
        {changes.length > 1 && (
          <span className="font-normal text-muted">: {summaryOf(changes)}</span>
        )}
      </h3>
      {error !== undefined && <Remark tone="error" text={error} />}
      {warnings.map((warning) => (
        <Remark key={warning} tone="warning" text={warning} />
      ))}
      <ul>
        {[...refused, ...others].map((change, position) => (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
            key={position}
            className="grid grid-cols-1 gap-1 border-t border-line py-1.5"
            data-testid="review-change"
          >
            <p className="wrap-anywhere">
              <span className="font-semibold">{change.title}</span>
              {change.namespace && ` in ${change.namespace}`}{' '}
              <span className="text-muted">{captionOf(change)}</span>
            </p>
            <Details change={change} isExpanded={changes.length <= EXPANDED_MAX} />
          </li>
        ))}
      </ul>
    </section>
  )
}

function resultOf({ error, waitsFor, operation }: DryRunChange): string {
  if (error !== undefined) return 'refused'
  if (waitsFor) return 'not checked'
  if (operation === 'unchanged') return operation
  return `to be ${operation === 'configured' ? 'changed' : operation}`
}

function summaryOf(changes: readonly DryRunChange[]): string {
  const results = changes.map(resultOf)
  const countOf = (result: string) => results.filter((other) => other === result).length
  return [...new Set(results)].map((result) => `${countOf(result)} ${result}`).join(', ')
}

function captionOf({ error, waitsFor, operation, before }: DryRunChange): string {
  if (error !== undefined) return 'was refused.'
  if (waitsFor) return "wasn't checked."
  if (operation === 'unchanged') return 'already matches.'
  if (operation === 'configured') return 'would change.'
  return `would be ${operation}.${operation === 'evicted' && before ? evictionLoss(before as Pod) : ''}`
}

function evictionLoss(pod: Pod): string {
  const hasEmptyDir = pod.spec?.volumes?.some(({ emptyDir }) => emptyDir)
  const replacement = controllerOf(pod) ? '' : " It has no controller, so it isn't replaced."
  return `${replacement}${hasEmptyDir ? ' Its emptyDir data is lost.' : ''}`
}

function Details({
  change,
  isExpanded,
}: {
  readonly change: DryRunChange
  readonly isExpanded: boolean
}) {
  const { error, waitsFor, operation, before, after } = change
  const [isOpen, setIsOpen] = useState(isExpanded)
  if (error !== undefined) return <Remark tone="error" text={error} />
  if (operation === 'deleted') return before ? <Dependents object={before} /> : null
  const text = `This manifest first creates ${waitsFor}, which a dry run doesn't store. The object may still be refused.`
  const hasDiff = after !== undefined && operation !== 'unchanged'
  return (
    <>
      {waitsFor && <Remark tone="warning" text={text} />}
      {hasDiff && (
        <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
          <summary className="w-fit cursor-pointer text-muted">Diff</summary>
          {isOpen && <Diff title={change.title} before={before} after={after} />}
        </details>
      )}
    </>
  )
}

interface DiffProps {
  readonly title: string
  /** Undefined for a new object. */
  readonly before: KubeObject | undefined
  readonly after: KubeObject
}

function Diff({ title, before, after }: DiffProps) {
  const lines = useMemo(() => {
    const old = before && withoutServerFields(before)
    return lineDiff(old ? toYaml(old) : '', toYaml(alignKeys(old, withoutServerFields(after))))
  }, [before, after])
  if (lines.every(({ kind }) => kind === 'same')) {
    return <p className="text-muted">No field changes, apart from any last-applied annotation.</p>
  }
  return (
    <div className="mt-1 flex max-h-64 flex-col gap-1">
      <DiffView lines={lines} label={`Changes to ${title}`} />
      {isSecret(before) && (
        <Remark tone="note" text="The current values are hidden, so yours may be the same." />
      )}
    </div>
  )
}

const CONTAINED: { readonly [kind: string]: string } = {
  Namespace: 'Everything in the namespace is deleted too.',
  CustomResourceDefinition: 'All objects of its kind are deleted too.',
  PersistentVolumeClaim: "Its volume's data is deleted too, if the reclaim policy is Delete.",
}

/** What a delete takes with it. A dry run doesn't report that, so it comes from the page's lists. */
function Dependents({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const counts = useMemo(() => countDependents(object, watchedObjects(session)), [session, object])
  const found = formatList(counts.map(formatKindCount))
  const contained = CONTAINED[object.kind ?? '']
  const owner = controllerOf(object)
  return (
    <>
      {contained && <Remark tone="warning" text={contained} />}
      {counts.length > 0 && (
        <Remark
          tone="warning"
          text={`This also deletes ${found}, and any dependents that the page doesn't list.`}
        />
      )}
      {owner && <Remark tone="note" text={`Its controller is ${owner.kind} ${owner.name}.`} />}
    </>
  )
}
