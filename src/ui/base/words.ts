export { capitalize, formatCount, formatList, pluralize } from '#engine/lab/explanations/words'
