// Which services and resources the grid shows, and in which order. Pure.

/** Up to this many fit on a screen, and need neither folding nor a search. */
export const FEW = 8;
/** A folded service shows at most this many resources, so that it does not push the next failure off the screen. */
const MOST_TROUBLED = 3;

/** @type {Condition[]} */
const WORST_FIRST = ['failed', 'unknown', 'silent', 'down', 'inPart', 'warning', 'stopped', 'partial', 'maintenance', 'healthy'];
const TROUBLED_STATES = ['OSF', 'ILLSTATE', 'ISU'];

/**
 * @param {Status} status
 * @param {string[]} tags what the filter selects
 * @param {Pick<PageState, 'unfolded' | 'opened'>} choices
 * @returns {Service[]}
 */
export function services(status, tags, { unfolded, opened }) {
  const selected = new Set(tags);
  const position = new Map(status.resources.map((each, index) => [each.tag, index]));
  const subjects = new Set(status.problems.map((each) => each.subject));
  const behind = new Set(status.copies.filter((each) => each.state !== 'current').map((each) => each.tag));
  const verdicts = new Map(status.protection.map((each) => [each.hierarchy, each]));
  return status.hierarchies
    .map((hierarchy) => {
      const indexes = hierarchy.members.map((tag) => position.get(tag) ?? 0).sort((a, b) => a - b);
      const members = indexes.map((index) => status.resources[index]);
      const matches = members.filter((each) => selected.has(each.tag));
      const troubled = [
        ...TROUBLED_STATES.flatMap((code) => matches.filter((each) => each.state === code)),
        ...matches.filter((each) => each.state === 'ISP' && behind.has(each.tag)),
      ];
      const isUnfolded = unfolded.get(hierarchy.name) ?? (tags.length <= FEW || matches.length < members.length);
      const kept = troubled.slice(0, MOST_TROUBLED);
      const shown = matches.filter((each) => isUnfolded || kept.includes(each) || each.tag === opened);
      return { hierarchy, protection: verdicts.get(hierarchy.name), members, matches, troubled, shown, isUnfolded, condition: conditionOf(status, hierarchy, members, subjects) };
    })
    .filter((each) => each.matches.length > 0)
    .sort((a, b) => WORST_FIRST.indexOf(a.condition) - WORST_FIRST.indexOf(b.condition) || Number(isExposed(b)) - Number(isExposed(a)));
}

/** @param {Service} service */
function isExposed({ protection }) {
  return protection?.verdict === 'NOT_PROTECTED';
}

/**
 * @param {Status} status
 * @param {string} node
 */
export function isSilent(status, node) {
  return status.nodes.some((each) => each.node === node && each.silent);
}

/**
 * @param {Status} status
 * @param {HierarchyRow} hierarchy
 * @param {ResourceRow[]} members
 * @param {Set<string>} subjects of the cluster's problems
 * @returns {Condition}
 */
function conditionOf(status, hierarchy, members, subjects) {
  const states = new Set(members.map((each) => each.state));
  const runs = states.has('ISP') || states.has('ISU');
  const inPart = hierarchy.partsDown.length > 0;
  const holds = {
    failed: states.has('OSF') && !inPart,
    unknown: states.has('ILLSTATE'),
    silent: isSilent(status, hierarchy.owner),
    down: hierarchy.wanted === 'IN_SERVICE' && !hierarchy.inService && !inPart,
    inPart,
    warning: runs && members.some((each) => subjects.has(each.tag)),
    stopped: !runs,
    partial: !hierarchy.serving,
    maintenance: members.some((each) => each.monitoring === 'MAINTENANCE'),
    healthy: true,
  };
  return WORST_FIRST.find((each) => holds[each]) ?? 'healthy';
}
