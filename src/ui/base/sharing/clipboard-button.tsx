import { Check, Copy } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../controls/button'
import { copyText } from './clipboard'

interface Props {
  readonly label: string
  readonly text: string
}

/** Copies text to the clipboard, and shows the outcome. A modal dialog would hide a notice. */
export function ClipboardButton({ label, text }: Props) {
  const [last, setLast] = useState<{ readonly text: string; readonly isCopied: boolean }>()
  const isCopied = last?.text === text ? last.isCopied : undefined
  const Icon = isCopied ? Check : Copy
  return (
    <>
      <Button
        className="shrink-0"
        disabled={text === ''}
        onClick={async () => setLast({ text, isCopied: await copyText(text) })}
      >
        <Icon size={15} aria-hidden /> {label}
      </Button>
      <span role="status" className="text-muted">
        {isCopied !== undefined && (isCopied ? 'Copied' : 'The browser blocked copying.')}
      </span>
    </>
  )
}
