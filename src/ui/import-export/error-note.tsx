import { CircleAlert } from 'lucide-react'

export function ErrorNote({ text }: { readonly text: string }) {
  return (
    <p
      role="alert"
      data-testid="transfer-error"
      className="flex gap-2.5 rounded-lg bg-red-soft p-3 text-red wrap-anywhere"
    >
      <CircleAlert size={15} aria-hidden className="mt-0.5 shrink-0" /> {text}
    </p>
  )
}
