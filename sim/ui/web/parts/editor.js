// An editor for YAML, for any page of the site. A page loads only this script; the first editor.create fetches the rest.
// The editor lives in a shadow root, so it needs no inline style. It follows the page's colours (--ink, --sheet, …) and <html lang>.
//
//   const field = await editor.create(element, {
//     text,       what it shows at first
//     path,       the file's name: the label for screen readers. Problems of other files are listed but not underlined
//     check,      async (text) → [Problem]; called at the start, and 150 ms after a pause in typing, one call at a time
//     schema,     async () → a JSON schema, for completion and help; called when first needed
//     writable,   [Range]: only these can be changed. Leave it out for all; [] makes the text read-only
//     marked,     [Range]: lines that stand out
//     list,       false: no list of problems below the text
//     onChange,   (text)
//     onRun,      () on Ctrl+Enter
//     onPoint,    (line or null): the line under the pointer, or with the cursor
//   });
//
//   field.text                            the present text
//   field.set(text, {writable, marked})   replaces it; Ctrl+Z brings the old one back. Ranges that are left out are dropped
//   field.ranges                          {writable, marked} as they are now: they move with the text
//   field.mark([Range])                   replaces the marked lines
//   field.go(line, column)                puts the cursor and the focus there
//   field.reveal(line)                    scrolls the text there and leaves the focus alone
//   field.show([Problem])                 underlines problems that were found elsewhere
//   field.fix(problem)                    applies its fix
//   field.check()                         checks again, for example when the simulator has arrived
//   field.destroy()
//
// A Range is {line, endLine, column, endColumn}; only line is required. Lines and columns count from 1, and endColumn is the first
// that is outside. A Problem is a PROBLEM of sim/ui/web/worker/doc.go; add warning: true to a warning. editor.problems(answer) does that
// for an answer of the call "open". The style --editor-height of the element limits the height (28rem).
// editor.create fails if the editor cannot be fetched; a later call tries again.
window.editor = (() => {
  const here = document.currentScript.src, loading = new Map();

  // fetched resolves when a script or a style sheet has arrived.
  const fetched = (parent, name, properties) => new Promise((resolve, reject) => {
    const element = Object.assign(document.createElement(name), properties, {
      onload: resolve,
      onerror: () => { element.remove(); reject(new Error(say("The editor could not be loaded."))); },
    });
    parent.append(element);
  });

  function script(name) {
    if (!loading.has(name)) {
      loading.set(name, fetched(document.head, "script", { src: new URL(name, here) }).catch((failure) => { loading.delete(name); throw failure; }));
    }
    return loading.get(name);
  }

  async function create(element, options = {}) {
    const host = node("div", "editor"), root = host.attachShadow({ mode: "open" });
    element.append(host);
    try {
      await Promise.all([fetched(root, "link", { rel: "stylesheet", href: new URL("editor.css", here) }),
        ...["codemirror.js", "editor-ranges.js", "editor-schema.js", "editor-field.js"].map(script)]);
    } catch (failure) {
      host.remove();
      throw failure;
    }
    return new editor.Field(root, options);
  }

  // node returns an element. Strings become text, never markup; empty children are left out.
  function node(name, className, ...children) {
    const element = document.createElement(name);
    if (className) element.className = className;
    element.append(...children.flat().filter(Boolean));
    return element;
  }

  const button = (className, onclick, ...children) => Object.assign(node("button", className, ...children), { type: "button", onclick });

  // patient returns a function that asks for work. The work starts 150 ms after the last request, and never twice at once.
  // Its argument tells whether another request has come since, which makes its result worthless.
  function patient(work) {
    let timer, asked = 0, queue = Promise.resolve();
    return () => {
      const mine = ++asked, outdated = () => mine !== asked;
      clearTimeout(timer);
      timer = setTimeout(() => { queue = queue.then(() => outdated() || work(outdated)).catch(reportError); }, 150);
    };
  }

  const chinese = {
    "The editor could not be loaded.": "无法加载编辑器。",
    "This part is read-only. Change the highlighted lines.": "这一部分是只读的。请修改高亮的行。",
    "This text is read-only.": "这段文本是只读的。",
    "The text could not be checked: $": "无法检查文本：$",
    "Mistakes": "错误", "Mistake": "错误", "Warning": "警告", "line $": "第 $ 行", "and $ more": "还有 $ 处",
    "Change to “$”": "改为“$”", "Remove it": "删除", "Fix it": "修正", "required": "必填", "One of: $": "可选值：$",
    // CodeMirror's own
    "Find": "查找", "Replace": "替换", "next": "下一个", "previous": "上一个", "all": "全部", "match case": "区分大小写", "regexp": "正则表达式",
    "by word": "全词匹配", "replace": "替换", "replace all": "全部替换", "close": "关闭", "current match": "当前匹配", "on line": "所在行",
    "replaced $ matches": "已替换 $ 处", "replaced match on line $": "已替换第 $ 行的匹配", "Go to line": "跳转到行", "go": "跳转",
    "Completions": "补全", "Control character": "控制字符", "Selection deleted": "已删除所选内容",
  };
  const phrases = () => document.documentElement.lang.startsWith("zh") ? chinese : {};
  const say = (text, value) => (phrases()[text] ?? text).replace("$", () => value);

  // fixLabel says what a fix does.
  function fixLabel({ title, text }) {
    if (title && phrases() !== chinese) return title;
    if (!text) return say("Remove it");
    return text.length > 40 || text.includes("\n") || !text.trim() ? say("Fix it") : say("Change to “$”", text);
  }

  // rows returns the items of a list of problems. where names a problem's place, or returns nothing if it cannot be shown.
  function rows(problems, { where, go, fix }) {
    const shown = problems.slice(0, 50).map((problem) => node("li", problem.warning ? "warning" : "mistake",
      Object.assign(node("span", "sign", problem.warning ? "!" : "✕"), { role: "img", ariaLabel: say(problem.warning ? "Warning" : "Mistake") }),
      node("div", "", where(problem) && button("place", () => go(problem), where(problem)), " ", node("span", "what", problem.what),
        problem.cure && node("div", "cure", problem.cure)),
      problem.fix && where(problem) && button("fix", () => fix(problem), fixLabel(problem.fix))));
    return problems.length > shown.length ? [...shown, node("li", "", say("and $ more", problems.length - shown.length))] : shown;
  }

  const problems = (opened) => [...opened.problems, ...opened.warnings.map((warning) => ({ ...warning, warning: true }))];

  return { create, problems, node, button, patient, phrases, say, fixLabel, rows };
})();
