/** Copies text to the clipboard, over plain HTTP too. Resolves to false if the browser refuses. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyWithCommand(text)
  }
}

/**
 * Like `copyText`, for text that isn't ready yet. Call it before any `await`, because WebKit allows
 * copying only in the handler of the user's gesture. If `pending` resolves to undefined, the
 * clipboard stays as it is. Rejects if `pending` does.
 */
export async function copyPendingText(pending: Promise<string | undefined>): Promise<boolean> {
  const blob = pending.then((text) => {
    if (text === undefined) throw new Error('there is no text to copy')
    return new Blob([text], { type: 'text/plain' })
  })
  // A browser that refuses the item never reads the promise.
  blob.catch(() => {})
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
    await blob
    return true
  } catch {
    const text = await pending
    return text !== undefined && copyText(text)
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
