/** Copies text to the clipboard, over plain HTTP too. Resolves to false if the browser refuses. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyWithCommand(text)
  }
}

/** `execCommand` is deprecated, but nothing else can copy outside a secure context. */
function copyWithCommand(text: string): boolean {
  let isCopied = false
  const setData = (event: ClipboardEvent) => {
    if (!event.clipboardData) return
    event.clipboardData.setData('text/plain', text)
    event.preventDefault()
    // Stop the copy event here, or the editor's and the terminal's handlers would replace the text
    // with their own selection.
    event.stopImmediatePropagation()
    isCopied = true
  }
  addEventListener('copy', setData, { capture: true })
  document.execCommand('copy')
  removeEventListener('copy', setData, { capture: true })
  return isCopied
}
