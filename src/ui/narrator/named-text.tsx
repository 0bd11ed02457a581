// A sentence in which a workload's name has its color, and a name outlines its card when pointed at.
import { Fragment, useState } from 'react'
import { type KubeObject, keyOf } from '#engine/api/object'
import { Unbroken } from '../base/controls/unbroken'
import { huesOf } from '../kinds/workloads/hues'
import { Spotlight } from '../marks/spotlight'
import { subjectOf } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { perSession } from '../session/owners/stores'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import type { Subject } from '../session/subject'

interface Named {
  readonly name: string
  readonly subject: Subject
  /** Undefined for a machine. */
  readonly hue?: number | undefined
}

/** A word after an article is a noun, as in “a worker”, even if a workload has that name. */
const WORD =
  /(?<![\w.:/-])((?:[Aa]n? |[Tt]he |[Ii]ts |[Yy]our )?[a-z][a-z\d-]{2,})(?![\w:/…=-]|\.\w)/

const namesOf = perSession((session) => {
  const { lab, cluster } = session
  const { deployments, statefulSets, daemonSets, jobs, cronJobs } = cluster
  const tables = [deployments, statefulSets, daemonSets, jobs, cronJobs]
  const hues = huesOf(session)
  const machines = derive([lab], () => lab.get()?.machines.map(({ id }) => id) ?? [])
  const workloads = derive([hues, ...tables], () =>
    tables
      .flatMap((table): readonly KubeObject[] => table.all())
      .flatMap((object) => {
        const hue = hues.get().workloads[keyOf(object)]
        return hue ? { name: object.metadata.name, subject: subjectOf(object), hue } : []
      }),
  )
  return derive<readonly Named[]>([machines, workloads], () => [
    ...machines.get().map((id) => ({ name: id, subject: { kind: 'machine', key: id } as const })),
    ...workloads.get(),
  ])
})

export function NamedText({ text }: { readonly text: string }) {
  const names = useValue(namesOf(useSession()))
  const parts: (string | Named)[] = []
  for (const word of text.split(WORD)) {
    // A name that two namespaces share stays plain.
    const [named, namesake] = names.filter(({ name }) => name === word)
    const last = parts.at(-1)
    if (named && !namesake) parts.push(named)
    else if (typeof last === 'string') parts[parts.length - 1] = last + word
    else parts.push(word)
  }
  return parts.map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its index
    <Fragment key={index}>
      {typeof part === 'string' ? <Unbroken text={part} /> : <Name {...part} />}
    </Fragment>
  ))
}

function Name({ name, subject, hue }: Named) {
  const [isPointedAt, setPointedAt] = useState(false)
  return (
    <span
      className="unbroken message-name"
      data-hue={hue}
      onPointerEnter={() => setPointedAt(true)}
      onPointerLeave={() => setPointedAt(false)}
    >
      {name}
      {isPointedAt && <Spotlight subjects={[subject]} width={2} />}
    </span>
  )
}
