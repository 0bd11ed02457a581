import { Check, Monitor, Moon, Sun } from 'lucide-react'
import { useState } from 'react'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'
import { Switch } from 'react-aria-components/Switch'
import { formatBuild } from '#engine/lab/runs/build'
import { Button } from '../base/controls/button'
import { DialogFrame } from '../base/controls/dialog-frame'
import { clearSettings } from '../base/saved-data'
import { deleteAllClosed } from '../editor/tabs/closed-tabs'
import { usePage } from '../session/owners/contexts'
import { deleteAllProofs } from '../session/runs/proofs'
import { deleteUnlockedRuns } from '../session/runs/tab-run'
import { THIS_BUILD } from '../session/runs/this-build'
import { type ThemeChoice, themeChoiceStore } from '../session/view/theme-choice'
import { notify, openDialog } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { AllowedSitesList } from './downloads/allowed-sites-list'
import { offlineStore } from './offline/versions'

const THEMES = [
  { id: 'system', word: 'Same as system', icon: Monitor },
  { id: 'light', word: 'Light', icon: Sun },
  { id: 'dark', word: 'Dark', icon: Moon },
] as const

const SWITCHES = [
  { name: 'editorOpen', label: 'Manifest', hint: 'The editor on the left (m)' },
  {
    name: 'lineNotes',
    label: 'Notes in the manifest',
    hint: 'Lines show their state, and what Apply will do',
  },
  { name: 'vimKeys', label: 'Vim keys', hint: 'The editor works like Vim' },
  { name: 'singleKeys', label: 'Single-key shortcuts', hint: 'Such as Space to pause' },
  { name: 'keepsNotices', label: 'Keep notices', hint: "They don't disappear after some seconds" },
  { name: 'timelineOpen', label: 'Timeline', hint: 'The marks beside the clock' },
  { name: 'feedOpen', label: 'Events', hint: 'The list above the narrator (e)' },
  { name: 'showSystem', label: 'System objects', hint: 'Pods and Services of the control plane' },
  {
    name: 'announces',
    label: 'Announcements',
    hint: 'Screen readers announce changes in the cluster',
  },
] as const

const OFFLINE_TEXTS = {
  absent: "This page isn't stored for offline use.",
  storing: 'Storing the page for offline use, whenever you pause…',
  ready: 'Ready for offline use.',
}

/** The Settings dialog: theme, view options, and clearing the data saved in this browser. */
export function SettingsDialog() {
  const page = usePage()
  const view = viewStore.use()
  const { theme, choose } = themeChoiceStore.use()
  const offline = offlineStore.use(({ state }) => state)
  const [clearCount, setClearCount] = useState(0)
  return (
    <DialogFrame title="Settings" onClose={() => openDialog(page, undefined)}>
      <div className="grid gap-5 text-sm" data-testid="settings">
        <RadioGroup
          aria-label="Theme"
          value={theme}
          onChange={(choice) => choose(choice as ThemeChoice)}
          className="grid grid-cols-3 gap-2"
        >
          {THEMES.map(({ id, word, icon: Icon }) => (
            <Radio key={id} value={id} className="btn h-9">
              <Icon size={15} aria-hidden /> {word}
            </Radio>
          ))}
        </RadioGroup>
        <div className="grid gap-1">
          {SWITCHES.map(({ name, label, hint }) => (
            <Switch
              key={name}
              isSelected={view[name]}
              onChange={(on) => view.set({ [name]: on })}
              className="group flex items-center gap-3 rounded-lg px-2 py-1.5 outline-accent data-[focus-visible]:outline-2 data-[hovered]:bg-hover"
            >
              <span className="grid h-5 w-9 shrink-0 items-center rounded-full border border-line-strong bg-grey-soft px-0.5 group-data-[selected]:border-accent group-data-[selected]:bg-accent">
                <span className="grid size-3.5 place-items-center rounded-full bg-muted text-accent group-data-[selected]:translate-x-4 group-data-[selected]:bg-on-accent">
                  <Check size={11} aria-hidden className="hidden group-data-[selected]:block" />
                </span>
              </span>
              <span className="font-medium">{label}</span>
              <span className="text-[13px] text-muted">{hint}</span>
            </Switch>
          ))}
        </div>
        <AllowedSitesList key={clearCount} />
        <ClearSavedData onCleared={() => setClearCount(clearCount + 1)} />
        <p className="text-[13px] text-muted" role="status" data-testid="offline">
          {OFFLINE_TEXTS[offline]}
        </p>
        <p className="text-[13px] text-muted" data-testid="version">
          Kubarium {formatBuild(THIS_BUILD)}
        </p>
      </div>
    </DialogFrame>
  )
}

function ClearSavedData({ onCleared }: { onCleared(): void }) {
  const page = usePage()
  const [isConfirming, setIsConfirming] = useState(false)
  const clearData = () => {
    viewStore(page).getState().reset()
    themeChoiceStore(page).getState().choose('system')
    deleteAllClosed(page)
    clearSettings()
    void Promise.allSettled([deleteUnlockedRuns(), deleteAllProofs()])
    setIsConfirming(false)
    onCleared()
    notify(page, 'Saved data cleared. The cluster keeps running.', 'good')
  }
  return (
    <div className="border-t border-line pt-4">
      <p className="mb-3 text-[13px] text-muted">
        Settings, manifests, runs and your progress in lessons are saved in this browser only.
        Clearing them keeps the cluster you see now.
      </p>
      {isConfirming ? (
        <fieldset className="flex items-center gap-2" aria-label="Clear saved data?">
          <Button variant="danger" data-testid="forget" onClick={clearData}>
            Clear data
          </Button>
          <Button onClick={() => setIsConfirming(false)}>Cancel</Button>
        </fieldset>
      ) : (
        <Button variant="danger" onClick={() => setIsConfirming(true)}>
          Clear saved data…
        </Button>
      )}
    </div>
  )
}
