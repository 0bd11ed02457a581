import './revision-tag.css'

interface Props {
  /** The revision's label, such as `v2`. */
  readonly text: string
  /**
   * Whether this is the revision being rolled out. Its tag is filled, and other tags are outlined.
   */
  readonly latest: boolean
}

/** A tag that shows a pod's revision while pods of several revisions exist. */
export function RevisionTag({ text, latest }: Props) {
  return (
    <span className="revision-tag" data-latest={latest} title={`Revision ${text}`}>
      {text}
    </span>
  )
}

/** The width of a revision tag, as a multiple of the pod name's font size. */
export const REVISION_TAG_EM = 2.1
