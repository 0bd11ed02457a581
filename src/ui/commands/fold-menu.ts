import { Ellipsis } from 'lucide-react'
import { type ObjectAction, submenu } from './action'

/** The most actions that a menu lists without folding, apart from those that only show something. */
const UNFOLDED_ACTIONS_MAX = 5

/** Shortens a long menu to its common actions, and moves the rest to a More submenu. */
export function foldMenu(actions: readonly ObjectAction[]): readonly ObjectAction[] {
  const looks = actions.filter(({ section }) => section === 'look')
  const others = actions.filter(({ section }) => section !== 'look')
  const common = others.filter((action) => action.common ?? action.primary)
  const rest = others.filter((action) => !common.includes(action))
  if (others.length <= UNFOLDED_ACTIONS_MAX || rest.length === 0) return actions
  return [
    ...looks,
    ...common.map((action): ObjectAction => ({ ...action, section: 'common' })),
    submenu({ id: 'more-actions', label: 'More', icon: Ellipsis, section: 'more' }, rest),
  ]
}
