import { type RefObject, useEffect, useMemo, useState } from 'react'
import { explainDenial, parseAccessDenied, withImplicitGroups } from '#engine/api/rbac/explain'
import type { ResourceVersionInfo } from '#engine/client/discovery'
import type { ScriptProblem } from '#engine/lab/inspections/scripts'
import { usePage, useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import { showFile } from '../tabs/lesson-files'
import { findTab } from '../tabs/tabs'
import { rangeOfLine, type TextEditor } from '../text/text-editor'
import { discover } from './discover'
import { CACHE_VERBS } from './methods'
import type { ControllerNames } from './names'
import { isSamePermission, lineOfComputedUse, type Permission, permissionsOf } from './permissions'

export interface ProblemProps {
  readonly problem: ScriptProblem
  /** The script's path in the container. */
  readonly path: string
  readonly script: string
  readonly names: ControllerNames
  readonly editor: RefObject<TextEditor | undefined>
}

/** Shows a problem of the running script, and marks its line in the editor. */
export function ControllerProblem({ problem, path, script, names, editor }: ProblemProps) {
  const { message, at } = problem
  const denial = useMemo(() => parseDenial(message), [message])
  // A refused watch or Event has no stack, because it is sent in the background.
  const neededAt = useLineThatNeeds(script, at ? undefined : denial?.permission)
  const line = at?.path === path ? at.line : neededAt
  useEffect(() => {
    if (!line) return
    editor.current?.markLines({ looseEnds: [{ line, message }] })
    return () => editor.current?.markLines({ looseEnds: [] })
  }, [editor, line, message])
  return (
    <div className="space-y-1.5 bg-red-soft px-3 py-1.5 wrap-anywhere">
      <p className="whitespace-pre-wrap text-red">
        {line ? (
          <button
            type="button"
            className="mr-1.5 font-semibold underline"
            onClick={() => editor.current?.goTo(rangeOfLine(line))}
          >
            Line {line}
          </button>
        ) : (
          at && `${at.path}, line ${at.line}: `
        )}
        {message}
      </p>
      {denial && <MissingRule denial={denial} names={names} />}
    </div>
  )
}

type Denial = NonNullable<ReturnType<typeof parseDenial>>

/** Undefined unless the message has an authorizer's refusal. */
function parseDenial(message: string) {
  const { user = '', access } = parseAccessDenied(message) ?? {}
  if (!access) return undefined
  const { group, verb, subresource } = access
  const resource = subresource ? `${access.resource}/${subresource}` : access.resource
  return { user: withImplicitGroups(user), access, permission: { group, resource, verb } }
}

function useLineThatNeeds(script: string, permission?: Permission): number | undefined {
  const { transport } = useSession().engine
  const [served, setServed] = useState<readonly ResourceVersionInfo[] | string>('')
  useEffect(() => {
    if (permission) void discover(transport).then(setServed)
  }, [transport, permission])
  return useMemo(() => {
    if (!permission || typeof served === 'string') return undefined
    const named = permissionsOf(script, served).find((one) => isSamePermission(one, permission))
    return named?.line ?? lineOfComputedUse(script, permission.verb)
  }, [script, served, permission])
}

function MissingRule({ denial, names }: { readonly denial: Denial } & Pick<ProblemProps, 'names'>) {
  const page = usePage()
  const objects = useAll(useSession().cluster.policyObjects)
  const { allowedBy } = useMemo(() => explainDenial(objects, denial), [objects, denial])
  if (allowedBy) return <p>This is allowed now. The controller retries after its backoff.</p>
  const isBound = objects.some(
    ({ kind, metadata }) => kind === 'ClusterRoleBinding' && metadata.name === names.object,
  )
  if (!isBound) return <p>The ClusterRoleBinding {names.object} is missing.</p>
  const { group, resource, verb } = denial.permission
  const verbs = CACHE_VERBS.includes(verb) ? CACHE_VERBS.join(', ') : verb
  const manifestLink = (
    <button
      type="button"
      className="font-semibold underline"
      onClick={() => showFile(page, names.manifest)}
    >
      {names.manifest}
    </button>
  )
  return (
    <>
      <p>
        Add this rule to the ClusterRole{' '}
        {findTab(page, names.manifest) ? <>in {manifestLink}, and apply it</> : names.object}:
      </p>
      <pre className="rounded-lg bg-surface px-2 py-1 font-mono whitespace-pre-wrap select-all">
        {`- {apiGroups: ["${group}"], resources: [${resource}], verbs: [${verbs}]}`}
      </pre>
    </>
  )
}
