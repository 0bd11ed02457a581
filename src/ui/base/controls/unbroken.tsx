import { escapeDirectionControls } from '../direction-controls'

/** Renders a sentence with names. A name such as `worker-3` doesn't break, and can't reverse the rest. */
export function Unbroken({ text }: { readonly text: string }) {
  const parts = escapeDirectionControls(text).split(/(\S+-\S+)/)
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
