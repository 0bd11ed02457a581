import { useMemo } from 'react'
import { formatCount } from '../../base/words'
import { unsimulatedCalls } from '../../kinds/graph/calls'
import { graphOf } from '../../kinds/graph/source'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'

/** The Visitors card's note on the gray calls of the workloads that a traffic stream reaches. */
export default function UnsimulatedCalls({ stream }: { readonly stream: string }) {
  const session = useSession()
  const source = useMemo(() => {
    const { lab } = session
    const { observed } = graphOf(session)
    const entered = derive([lab], () => {
      const routes = lab.get()?.requests?.map(({ route }) => route) ?? []
      const entryPoints = routes.flatMap((route) => (route.stream === stream && route.gate) || [])
      const first = routes.filter(
        (route) => route.stream === stream || entryPoints.includes(route.gate ?? ''),
      )
      return [...new Set(first.map(({ service }) => `Service ${service}`))].sort()
    })
    return derive([observed, entered], () => unsimulatedCalls(observed.get(), entered.get()))
  }, [session, stream])
  const hosts = useValue(source)
  if (hosts.length === 0) return null
  const title = `These hosts get no requests, and fail no visit: ${[...new Set(hosts)].join(', ')}`
  return (
    <span className="visitors-unsimulated" title={title} aria-description={title}>
      {formatCount(hosts.length, 'call')} not simulated
    </span>
  )
}
