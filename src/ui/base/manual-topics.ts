/** The label and the path of each link from the page to the manual. A journey follows them all. */
export const manualTopics = {
  limits: ['What is simplified', 'reference/limits.html'],
  settings: ["What isn't simulated", 'reference/unsimulated-settings.html'],
  standIns: ['About stand-ins', 'reference/images.html#what-kubarium-guesses'],
  calls: ['About calls', 'reference/calls.html'],
  copies: ['What a copy contains', 'reference/copies.html#what-a-copy-contains'],
  whatIf: ['What is measured', 'use/what-if.html#what-is-measured'],
  record: ['Saving the grades', 'teach/term.html#save-the-grades'],
} as const
