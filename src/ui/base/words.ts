export { capitalize, formatCount, formatList, pluralize } from '../../lab/explanations/words'
