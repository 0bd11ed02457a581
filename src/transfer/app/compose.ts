export const isComposeText = (text: string): boolean =>
  /^services:/m.test(text) &&
  /^[ \t]+(image|build):/m.test(text) &&
  !/^(apiVersion|kind|script|stages):/m.test(text)

export const composeAdvice =
  'Kubernetes needs Deployments and Services. Convert it with kompose (kompose.io), and open the result.'
