import { Eye, EyeOff } from 'lucide-react'
import { useState } from 'react'
import type { ConfigMap, Secret } from '#engine/api/generated/core-v1'
import { decodeBase64 } from '#engine/std/base64'
import { toByteArray } from '#engine/std/bytes'
import { Button } from '../base/controls/button'
import { isRedacted } from '../kinds/others/config'
import { ExpandableList, Hint, Section } from './parts'

/**
 * Lists the data of a ConfigMap or Secret. A Secret's values are masked until the user reveals
 * them.
 */
export function ConfigValues({ config }: { readonly config: ConfigMap | Secret }) {
  const isSecret = config.kind === 'Secret'
  const [shown, setShown] = useState(!isSecret)
  const entries = Object.entries(config.data ?? {})
  const Icon = shown ? EyeOff : Eye
  if (isSecret && isRedacted(config)) return <RedactedKeys keys={entries.map(([key]) => key)} />
  return (
    <Section
      title={`Values (${entries.length})`}
      aside={
        isSecret &&
        entries.length > 0 && (
          <Button icon={Icon} onClick={() => setShown(!shown)}>
            {shown ? 'Hide values' : 'Show values'}
          </Button>
        )
      }
    >
      {entries.length === 0 && <Hint>No values</Hint>}
      <ExpandableList items={entries} what="values" first={8} className="space-y-2">
        {([name, value]) => (
          <li key={name}>
            <p className="font-medium wrap-anywhere">{name}</p>
            <pre
              className="max-h-48 overflow-auto rounded-lg bg-grey-soft px-2 py-1 font-mono text-xs whitespace-pre-wrap wrap-anywhere"
              // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
              tabIndex={0}
            >
              {shown ? (isSecret ? secretText(value) : value) : '••••••••'}
            </pre>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}

function RedactedKeys({ keys }: { readonly keys: readonly string[] }) {
  return (
    <Section title={`Keys (${keys.length})`}>
      <ExpandableList items={keys} what="keys" first={8} className="mb-1 space-y-1">
        {(key) => (
          <li key={key} className="font-medium wrap-anywhere">
            {key}
          </li>
        )}
      </ExpandableList>
      <Hint>kubarium attach removes a Secret's values before they reach the page.</Hint>
    </Section>
  )
}

/** Returns the base64 that the API holds, and below it the decoded text, unless that is binary. */
function secretText(base64: string): string {
  const stored = `base64:  ${base64}`
  try {
    const bytes = toByteArray(decodeBase64(base64))
    return `${stored}\ndecoded: ${new TextDecoder('utf-8', { fatal: true }).decode(bytes)}`
  } catch {
    return stored
  }
}
