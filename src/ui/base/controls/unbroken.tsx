/** Renders text without line breaks inside hyphenated names such as `worker-3`. */
export function Unbroken({ text }: { readonly text: string }) {
  return text.split(/(\S+-\S+)/).map((part, index) =>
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
