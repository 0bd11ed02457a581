import { escapeDirectionControls } from '../direction-controls'

/** Renders a sentence with names. Neither `worker-3` nor `5 min` breaks, and no name reverses the rest. */
export function Unbroken({ text }: { readonly text: string }) {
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
