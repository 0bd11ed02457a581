import { CircleDot, CirclePlus, Minus } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Heading } from 'react-aria-components/Heading'
import { Button } from '../../base/controls/button'
import { CloseButton } from '../../base/controls/close-button'
import { ModalDialog } from '../../base/controls/modal-dialog'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { DiffView } from '../../marks/diff/diff-view'
import { type DiffLine, lineDiff } from '../../marks/diff/line-diff'
import { alignKeys, withoutServerFields } from '../../marks/diff/normalize'
import type { Preview } from '../run/submit'

interface Props {
  readonly previews: readonly Preview[]
  readonly client: ManifestClient
  onApply(): void
  onDone(): void
}

const ICONS = { created: CirclePlus, configured: CircleDot, unchanged: Minus }
const TONES = { created: 'text-green', configured: 'text-amber', unchanged: 'text-muted' }

type Verb = keyof typeof ICONS

/**
 * A dialog with the result of a server-side dry run: one diff per object, similar to `kubectl
 * diff`.
 */
export default function Differences({ previews, client, onApply, onDone }: Props) {
  const firstChange = previews.findIndex(({ verb }) => verb !== 'unchanged')
  const [selectedIndex, setSelectedIndex] = useState(Math.max(0, firstChange))
  const preview = previews[selectedIndex]!
  const lines = useDiffLines(preview, client)
  const changes = previews.filter(({ verb }) => verb !== 'unchanged').length
  return (
    <ModalDialog
      boxClassName="flex h-[min(760px,90vh)] w-[min(980px,94vw)] flex-col zoomed:h-140"
      onClose={onDone}
      className="flex min-h-0 flex-1 flex-col p-5"
      data-testid="differences"
    >
      <div className="mb-1 flex items-center justify-between">
        <Heading slot="title" className="text-lg font-semibold">
          What Apply would change
        </Heading>
        <CloseButton label="Close" onClick={onDone} />
      </div>
      <p className="mb-3 text-[13px] text-muted">
        Dry run: {changes} of {previews.length} {previews.length === 1 ? 'object' : 'objects'} would
        change. Nothing was saved.
      </p>
      <div className="flex min-h-0 flex-1 gap-4 max-[700px]:flex-col">
        {previews.length > 1 && (
          <ul className="w-60 shrink-0 overflow-auto max-[700px]:max-h-32 max-[700px]:w-full">
            {previews.map(({ name, verb }, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
              <li key={index}>
                <button
                  type="button"
                  className={`flex w-full items-center gap-2 rounded-lg px-2 py-1.5 text-left text-[13px] ${index === selectedIndex ? 'bg-accent-soft' : 'hover:bg-hover'}`}
                  aria-current={index === selectedIndex}
                  onClick={() => setSelectedIndex(index)}
                >
                  <VerbIcon verb={verb} />
                  <span className="min-w-0 flex-1">
                    <span className="block truncate font-medium">{name}</span>
                    <span className="block text-xs text-muted">{verb}</span>
                  </span>
                </button>
              </li>
            ))}
          </ul>
        )}
        <div className="flex min-w-0 flex-1 flex-col">
          <p className="mb-2 text-[13px]">
            <span className="font-medium">{preview.name}</span>{' '}
            <span className="text-muted">{diffCaption(preview, lines)}</span>
          </p>
          {lines ? (
            <DiffView key={selectedIndex} lines={lines} label={`Changes to ${preview.name}`} />
          ) : (
            <div className="flex-1" />
          )}
        </div>
      </div>
      <div className="mt-4 flex justify-end gap-2">
        <Button className="h-8" onClick={onDone}>
          Close
        </Button>
        <Button variant="primary" className="h-8" onClick={onApply} data-testid="apply-differences">
          Apply
        </Button>
      </div>
    </ModalDialog>
  )
}

function VerbIcon({ verb }: { readonly verb: string }) {
  const iconKey = verb in ICONS ? (verb as Verb) : 'unchanged'
  const Icon = ICONS[iconKey]
  return <Icon size={15} aria-hidden className={`shrink-0 ${TONES[iconKey]}`} />
}

/** Returns the caption above an object's diff, which explains what is being compared. */
function diffCaption({ verb }: Preview, lines: readonly DiffLine[] | undefined): string {
  if (verb === 'created') return 'would be created. The server adds the lines marked +.'
  if (verb === 'unchanged') return 'already matches the manifest.'
  if (lines?.every(({ kind }) => kind === 'same')) {
    return 'would only get a new last-applied annotation.'
  }
  return 'would change. − is now, + is after Apply.'
}

function useDiffLines(preview: Preview, client: ManifestClient): readonly DiffLine[] | undefined {
  const [diff, setDiff] = useState<{ of: Preview; lines: readonly DiffLine[] }>()
  useEffect(() => {
    let isCurrent = true
    const before = withoutServerFields(preview.live ?? preview.manifest)
    const after = alignKeys(before, withoutServerFields(preview.result ?? preview.manifest))
    client.toYaml([before, after]).then(([from = '', to = '']) => {
      if (isCurrent) setDiff({ of: preview, lines: lineDiff(from, to) })
    })
    return () => {
      isCurrent = false
    }
  }, [preview, client])
  return diff?.of === preview ? diff.lines : undefined
}
