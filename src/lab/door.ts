/** Where a page lets kubectl on the same computer into its cluster. */
export const doorPath = '/door'
/** The name of the `<meta>` element that a server with a door adds to the page. */
export const doorMetaName = 'kubarium-door'

/** The first message through the door: the line that makes a terminal use this cluster. */
export interface DoorGreeting {
  readonly type: 'door'
  readonly line: string
}
