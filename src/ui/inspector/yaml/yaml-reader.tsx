import { Check, Copy, FilePen, Pencil } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { KubeObject } from '#engine/api/object'
import { Button } from '../../base/controls/button'
import { copyText } from '../../base/sharing/clipboard'
import { openObjectText } from '../../commands/objects/object-text'
import { useSession } from '../../session/owners/contexts'
import { focusIfLost } from '../restore-focus'
import { editableText, fileNameOf, yamlText } from './yaml-text'

interface Props {
  readonly object: KubeObject
  readonly isDeleted: boolean
  onEdit(text: string): void
}

export function YamlReader({ object, isDeleted, onEdit }: Props) {
  const session = useSession()
  const edit = useRef<HTMLButtonElement>(null)
  useEffect(() => focusIfLost(edit.current), [])
  const { main, status } = useMemo(() => yamlText(object), [object])
  return (
    <div data-testid="yaml" data-version={object.metadata.resourceVersion}>
      <div className="mb-2 flex flex-wrap gap-1.5">
        {!isDeleted && (
          <Button
            ref={edit}
            icon={Pencil}
            onClick={() => onEdit(editableText(object))}
            data-testid="yaml-edit"
          >
            Edit
          </Button>
        )}
        <CopyButton text={main + status} />

        <Button
          icon={FilePen}
          title="Open in a tab of the manifest editor"
          onClick={() => openObjectText(session, fileNameOf(object), editableText(object))}
        >
          Open in editor
        </Button>
      </div>
      <HighlightedYaml text={main} label="Object as YAML" />
      {status !== '' && (
        <details className="mt-2">
          <summary className="text-[13px] font-medium text-muted">Status</summary>
          <HighlightedYaml text={status} label="Status as YAML" />
        </details>
      )}
      <p className="mt-2 text-xs text-muted">Managed fields are hidden.</p>
    </div>
  )
}

function CopyButton({ text }: { readonly text: string }) {
  const [copied, setCopied] = useState<string>()
  const isCopied = copied === text
  const copy = async () => setCopied((await copyText(text)) ? text : undefined)
  const Icon = isCopied ? Check : Copy
  return (
    <Button
      className="px-2"
      aria-label={isCopied ? 'Copied' : 'Copy YAML'}
      title={isCopied ? 'Copied' : 'Copy YAML'}
      onClick={() => void copy()}
    >
      <Icon size={14} aria-hidden />
    </Button>
  )
}

const LINE = /^(\s*(?:- )*)([^\s:#'"-][^:]*:)(?=\s|$)(.*)$/

function HighlightedYaml({ text, label }: { readonly text: string; readonly label: string }) {
  const lines = text.trimEnd().split('\n')
  return (
    // biome-ignore lint/a11y/useSemanticElements: <pre> preserves whitespace; the role allows a label
    <pre
      className="overflow-x-auto rounded-lg border border-line bg-stage px-2.5 py-2 font-mono text-xs leading-[18px]"
      role="region"
      aria-label={label}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
      tabIndex={0}
    >
      {lines.map((line, index) => {
        const [, indent, key, value] = LINE.exec(line) ?? []
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its position
          <span key={index}>
            {key === undefined ? (
              line
            ) : (
              <>
                {indent}
                <span className="text-blue">{key}</span>
                {value}
              </>
            )}
            {'\n'}
          </span>
        )
      })}
    </pre>
  )
}
