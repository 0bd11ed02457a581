import { escapeDirectionControls } from '../direction-controls'

/** Keeps a name such as `worker-3`, or a duration, on one line. No name can reverse the sentence. */
export function Unbroken({ text = '' }: { readonly text: string | undefined }) {
  const parts = escapeDirectionControls(text).split(/(\S+-\S+|\d+ (?:ms|s|min|h)\b)/)
  return parts.map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its index
      <span key={index} className="unbroken">
        {part}
      </span>
    ),
  )
}
