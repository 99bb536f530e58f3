// Runs in a worker, where an expression may take for ever without stopping the page. Answers with a
// text: records between U+001E, their fields between U+001F; or what is wrong, behind a `!`.
onmessage = ({ data: [event, delimiter, text, first, most] }) => {
  // Starts the page's time limit.
  postMessage(null);
  const records = [];
  let [line, at, left] = [first, 0, most];
  const lineOf = (to) => {
    for (; at < to; at += 1) line += text.charCodeAt(at) === 10;
    return line;
  };
  try {
    const expression = new RegExp(event, 'gm');
    const execution = (label, from, to) => {
      records.push(label);
      for (const found of text.slice(from, to).matchAll(expression)) {
        if ((left -= 1) < 0) return;
        const { host, clock, event: what, timestamp, ...more } = found.groups;
        const begin = lineOf(from + found.index);
        const end = lineOf(from + found.index + found[0].length);
        const rest = Object.entries(more).filter(([, value]) => value);
        const particulars = rest.map(([name, value]) => `${name}: ${value}`).join(', ');
        records.push([begin, end, host, clock, what, timestamp, particulars].join('\x1f'));
      }
    };
    let [label, from] = ['', 0];
    if (delimiter) {
      for (const found of text.matchAll(new RegExp(delimiter, 'gm'))) {
        execution(label, from, found.index);
        [label, from] = [found.groups?.trace ?? '', found.index + found[0].length];
      }
    }
    execution(label, from, text.length);
    postMessage(records.join('\x1e'));
  } catch (error) {
    postMessage(`!${error.message}`);
  }
};
