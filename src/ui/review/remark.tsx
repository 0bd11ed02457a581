import { CircleX, Info, TriangleAlert } from 'lucide-react'

const TONES = {
  note: { Icon: Info, color: 'text-muted', label: 'Note' },
  warning: { Icon: TriangleAlert, color: 'text-amber', label: 'Warning' },
  error: { Icon: CircleX, color: 'text-red', label: 'Error' },
}

interface Props {
  readonly tone: keyof typeof TONES
  readonly text: string
}

/** One note, warning or error in the review of a write. */
export function Remark({ tone, text }: Props) {
  const { Icon, color, label } = TONES[tone]
  return (
    <p className="flex gap-1.5" data-testid={`review-${tone}`}>
      <Icon role="img" aria-label={label} className={`h-[1lh] w-[1.1em] shrink-0 ${color}`} />
      <span className={`min-w-0 whitespace-pre-line wrap-anywhere ${tone === 'note' ? '' : color}`}>
        {text}
      </span>
    </p>
  )
}
