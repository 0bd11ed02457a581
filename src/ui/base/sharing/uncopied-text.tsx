/** Shows text that the browser refused to put on the clipboard, for the user to copy by hand. */
export function UncopiedText({ text }: { readonly text: string }) {
  return (
    <label className="grid gap-1">
      <span role="alert">The browser blocked copying. Copy this text instead.</span>
      <input
        className="w-full field h-auto px-2 py-1 font-mono text-xs"
        readOnly
        aria-label="Text to copy"
        value={text}
        onFocus={(event) => event.target.select()}
      />
    </label>
  )
}
