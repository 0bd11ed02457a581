import { FileCode2 } from 'lucide-react'
import { callsAnnotation, formatCalls } from '#engine/lab/calls/annotation'
import type { ServiceCall } from '#engine/lab/calls/call'
import { Button } from '../../base/controls/button'
import type { GraphEdge } from '../../kinds/graph/graph'
import { useField } from '../manifest-quote'
import { Hint } from '../parts'

/** Shows the line that a call came from. Of a Secret, it shows only the name and the key. */
export function CallSource({ edge: { call, origin } }: { readonly edge: GraphEdge }) {
  const jump = useField(origin)?.show
  if (!call) return null
  const { source } = call
  const line = lineOf(call)
  const from = 'from' in source ? source.from : undefined
  return (
    <div className="grid justify-items-start gap-1.5 text-[13px] wrap-anywhere">
      {from && (
        <Hint>
          {from.kind} {from.name}, key {from.key}
        </Hint>
      )}
      {line && (
        <code className="w-full rounded-lg bg-stage px-2.5 py-1.5 font-mono text-xs">{line}</code>
      )}
      {source.type === 'demo' && (
        <a className="link" href={source.url} target="_blank" rel="noreferrer">
          The demo's source code
        </a>
      )}
      {jump && (
        <Button icon={FileCode2} onClick={jump}>
          Show in editor
        </Button>
      )}
    </div>
  )
}

function lineOf(call: ServiceCall): string | undefined {
  const { source } = call
  if (source.type === 'annotation') return `${callsAnnotation}: ${formatCalls([call])}`
  return source.type === 'demo' ? undefined : source.line
}
