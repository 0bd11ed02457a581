/** Matches a top-level key that the Compose specification doesn't have. */
const foreignKey = /^(?!x-|(version|name|services|volumes|networks|secrets|configs|include):)\w.*:/m

export const isComposeText = (text: string): boolean =>
  /^services:/m.test(text) && /^[ \t]+(image|build):/m.test(text) && !foreignKey.test(text)

export const composeAdvice =
  'Kubernetes needs Deployments and Services. Convert it with kompose (kompose.io), and open the result.'
