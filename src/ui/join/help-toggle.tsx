import { Hand } from 'lucide-react'
import { useStore } from 'zustand'
import type { StudentClient } from '#teaching/live-class/student-client'
import { Button } from '../base/controls/button'

export function HelpToggle({ client }: { readonly client: StudentClient }) {
  const needsHelp = useStore(client.store, ({ membership }) => membership.needsHelp === true)
  return (
    <Button
      icon={Hand}
      aria-pressed={needsHelp}
      className="class-button"
      data-testid="need-help"
      onClick={() => client.update({ needsHelp: !needsHelp })}
    >
      {needsHelp ? 'Cancel help' : 'I need help'}
    </Button>
  )
}
