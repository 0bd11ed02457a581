import { useEffect, useState } from 'react'
import { RadioButtons, TextField } from '../../base/controls/fields'
import { useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { containerImages, officialName, setImage, splitImage } from '../workloads/set-image'
import { shownName, type Workload } from '../workloads/workload'
import { PromptDialog } from './prompt-dialog'

const OFFERED_MAX = 7
/** A tag that no image has, for demonstrating a failed pull. */
const MISSING_TAG = 'no-such-tag'

interface TagChoice {
  readonly value: string
  readonly label: string
}

/** The tags to offer for a repository: the current tag, some that exist, and `MISSING_TAG`. */
function useTags(repository: string, currentTag: string): readonly TagChoice[] {
  const [offered, setOffered] = useState<readonly string[]>([])
  useEffect(() => {
    let isStale = false
    const name = officialName(repository)
    void import('#engine/api/images/image-tags').then(({ suggestedTags }) => {
      if (!isStale) setOffered(name === undefined ? [] : suggestedTags(name, OFFERED_MAX))
    })
    return () => {
      isStale = true
    }
  }, [repository])
  const tags = [...new Set([currentTag, ...offered])].filter((tag) => tag !== '')
  return [
    ...tags.map((tag) => ({ value: tag, label: tag })),
    { value: MISSING_TAG, label: `${MISSING_TAG} (doesn't exist)` },
  ]
}

/** The dialog for `kubectl set image`, with a choice of tags. */
export function SetImageDialog({ workload }: { readonly workload: Workload }) {
  const session = useSession()
  const containers = containerImages(session, workload)
  const [container, setContainer] = useState(containers[0]?.container ?? '')
  const before = containers.find((image) => image.container === container)?.image ?? ''
  const [typed, setTyped] = useState<{ readonly [container: string]: string }>({})
  const image = typed[container] ?? before
  const { repository, tag } = splitImage(image)
  const tags = useTags(repository, splitImage(before).tag)
  // The tags are those of the simulated registry.
  const offersTags = useCapability('setup')
  const editImage = (next: string) => setTyped({ ...typed, [container]: next })
  return (
    <PromptDialog
      title={`Set image of ${shownName(session, workload)}`}
      submitLabel="Set image"
      disabled={image.trim() === '' || image === before}
      onSubmit={() => void setImage(session, workload, { container, image: image.trim() })}
    >
      <div className="space-y-4">
        {containers.length > 1 && (
          <RadioButtons<string>
            label="Container"
            value={container}
            choices={containers.map((container) => ({
              value: container.container,
              label: container.container,
            }))}
            onChange={setContainer}
          />
        )}
        {offersTags && (
          <RadioButtons<string>
            label="Tag"
            autoFocus
            value={tag}
            choices={tags}
            onChange={(next) => editImage(`${repository}:${next}`)}
          />
        )}
        <TextField
          label="Image"
          hint={offersTags ? 'any name and tag' : 'name and tag'}
          value={image}
          autoFocus={!offersTags}
          onChange={editImage}
        />
      </div>
      <p className="mt-3 text-[13px] text-muted">Currently {before}</p>
    </PromptDialog>
  )
}
