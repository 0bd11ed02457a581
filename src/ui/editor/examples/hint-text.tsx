/** Renders an example's hint, with the text between backticks as code. */
export function HintText({ text }: { readonly text: string }) {
  return text.split('`').map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
      <code key={index} className="rounded bg-grey-soft px-1 font-mono text-ink">
        {part}
      </code>
    ),
  )
}
