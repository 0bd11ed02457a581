import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { type NameQuery, nameQueryOf } from '#teaching/workshops/format/placeholder-names'
import type { WorkshopCommand } from '#teaching/workshops/format/workshop'
import { Button } from '../../base/controls/button'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'

interface Props {
  readonly command: WorkshopCommand
  /** The user's version of the command. */
  readonly text: string
  onFill(text: string): void
}

const NAMES_MAX = 12

/** A button for each name in the cluster that fits the next placeholder for an object. */
export function NameChoices({ command, text, onFill }: Props) {
  const [query] = useMemo(
    () =>
      command.placeholders.flatMap((one) => (text.includes(one) && nameQueryOf(text, one)) || []),
    [command, text],
  )
  return (
    query && (
      <Names query={query} onChoose={(name) => onFill(text.replaceAll(query.replaced, name))} />
    )
  )
}

function Names({ query, onChoose }: { readonly query: NameQuery; onChoose(name: string): void }) {
  const table = useSession().cluster[query.resource]
  const names = useDerived(() => derive([table], () => namesOf(table.all(), query)), [table, query])
  if (names.length === 0) return null
  return (
    // biome-ignore lint/a11y/useSemanticElements: a paragraph with an inline command can't hold a fieldset
    <span
      role="group"
      aria-label={`Names for ${query.replaced}`}
      className="workshop-note flex-wrap items-center"
    >
      {names.slice(0, NAMES_MAX).map((name) => (
        <Button key={name} className="max-w-full font-mono" onClick={() => onChoose(name)}>
          <span className="truncate [direction:rtl]">
            <bdi>{name}</bdi>
          </span>
        </Button>
      ))}
      {names.length > NAMES_MAX &&
        `${names.length - NAMES_MAX} more. Tab lists all in the terminal.`}
    </span>
  )
}

/** A context may have any namespace, so a command without one gets the names of all the user's. */
function namesOf(objects: readonly KubeObject[], query: NameQuery): readonly string[] {
  const names = objects.flatMap(({ metadata: { name, namespace } }) => {
    const isInScope =
      !namespace ||
      (query.namespace ? namespace === query.namespace : !isSystemNamespace(namespace))
    return isInScope && name.startsWith(query.prefix) ? name : []
  })
  return [...new Set(names)].sort()
}
